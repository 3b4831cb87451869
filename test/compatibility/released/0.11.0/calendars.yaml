- schedule: CronJob shop/report
  cron: H H H H *
  slots: 2027-10-06T06:08:00Z 2028-10-06T06:08:00Z 2029-10-06T06:08:00Z 2030-10-06T06:08:00Z 2031-10-06T06:08:00Z
- schedule: CronJob shop/report
  cron: H H * * H
  slots: 2027-03-28T06:08:00Z 2027-04-04T06:08:00Z 2027-04-11T06:08:00Z 2027-04-18T06:08:00Z 2027-04-25T06:08:00Z
- schedule: CronJob shop/report
  cron: H(10-39) H(0-5) H(3-9) * *
  slots: 2027-04-08T00:18:00Z 2027-05-08T00:18:00Z 2027-06-08T00:18:00Z 2027-07-08T00:18:00Z 2027-08-08T00:18:00Z
- schedule: CronJob shop/report
  cron: H/20 H(6-17)/8 * * *
  slots: 2027-03-26T12:08:00Z 2027-03-26T12:28:00Z 2027-03-26T12:48:00Z 2027-03-27T12:08:00Z 2027-03-27T12:28:00Z
- schedule: CronJob shop/report-2
  cron: H H H H *
  slots: 2027-10-24T08:59:00Z 2028-10-24T08:59:00Z 2029-10-24T08:59:00Z 2030-10-24T08:59:00Z 2031-10-24T08:59:00Z
- schedule: CronJob shop/report-2
  cron: H H * * H
  slots: 2027-03-27T08:59:00Z 2027-04-03T08:59:00Z 2027-04-10T08:59:00Z 2027-04-17T08:59:00Z 2027-04-24T08:59:00Z
- schedule: CronJob shop/report-2
  cron: H(10-39) H(0-5) H(3-9) * *
  slots: 2027-04-05T02:39:00Z 2027-05-05T02:39:00Z 2027-06-05T02:39:00Z 2027-07-05T02:39:00Z 2027-08-05T02:39:00Z
- schedule: CronJob shop/report-2
  cron: H/20 H(6-17)/8 * * *
  slots: 2027-03-26T14:19:00Z 2027-03-26T14:39:00Z 2027-03-26T14:59:00Z 2027-03-27T06:19:00Z 2027-03-27T06:39:00Z
- schedule: CronJob billing/report
  cron: H H H H *
  slots: 2027-05-14T19:01:00Z 2028-05-14T19:01:00Z 2029-05-14T19:01:00Z 2030-05-14T19:01:00Z 2031-05-14T19:01:00Z
- schedule: CronJob billing/report
  cron: H H * * H
  slots: 2027-03-26T19:01:00Z 2027-04-02T19:01:00Z 2027-04-09T19:01:00Z 2027-04-16T19:01:00Z 2027-04-23T19:01:00Z
- schedule: CronJob billing/report
  cron: H(10-39) H(0-5) H(3-9) * *
  slots: 2027-04-09T01:11:00Z 2027-05-09T01:11:00Z 2027-06-09T01:11:00Z 2027-07-09T01:11:00Z 2027-08-09T01:11:00Z
- schedule: CronJob billing/report
  cron: H/20 H(6-17)/8 * * *
  slots: 2027-03-26T17:01:00Z 2027-03-26T17:21:00Z 2027-03-26T17:41:00Z 2027-03-27T09:01:00Z 2027-03-27T09:21:00Z
- schedule: CronJob sho/preport
  cron: H H H H *
  slots: 2027-11-09T17:51:00Z 2028-11-09T17:51:00Z 2029-11-09T17:51:00Z 2030-11-09T17:51:00Z 2031-11-09T17:51:00Z
- schedule: CronJob sho/preport
  cron: H H * * H
  slots: 2027-03-30T17:51:00Z 2027-04-06T17:51:00Z 2027-04-13T17:51:00Z 2027-04-20T17:51:00Z 2027-04-27T17:51:00Z
- schedule: CronJob sho/preport
  cron: H(10-39) H(0-5) H(3-9) * *
  slots: 2027-04-04T05:31:00Z 2027-05-04T05:31:00Z 2027-06-04T05:31:00Z 2027-07-04T05:31:00Z 2027-08-04T05:31:00Z
- schedule: CronJob sho/preport
  cron: H/20 H(6-17)/8 * * *
  slots: 2027-03-26T15:11:00Z 2027-03-26T15:31:00Z 2027-03-26T15:51:00Z 2027-03-27T07:11:00Z 2027-03-27T07:31:00Z
- schedule: CronJob a/b
  cron: H H H H *
  slots: 2027-08-09T18:19:00Z 2028-08-09T18:19:00Z 2029-08-09T18:19:00Z 2030-08-09T18:19:00Z 2031-08-09T18:19:00Z
- schedule: CronJob a/b
  cron: H H * * H
  slots: 2027-04-01T18:19:00Z 2027-04-08T18:19:00Z 2027-04-15T18:19:00Z 2027-04-22T18:19:00Z 2027-04-29T18:19:00Z
- schedule: CronJob a/b
  cron: H(10-39) H(0-5) H(3-9) * *
  slots: 2027-04-04T00:29:00Z 2027-05-04T00:29:00Z 2027-06-04T00:29:00Z 2027-07-04T00:29:00Z 2027-08-04T00:29:00Z
- schedule: CronJob a/b
  cron: H/20 H(6-17)/8 * * *
  slots: 2027-03-26T16:19:00Z 2027-03-26T16:39:00Z 2027-03-26T16:59:00Z 2027-03-27T08:19:00Z 2027-03-27T08:39:00Z
- schedule: CronJob a-namespace-with-a-long-name/month-end-reconciliation-report.v2
  cron: H H H H *
  slots: 2027-10-12T09:25:00Z 2028-10-12T09:25:00Z 2029-10-12T09:25:00Z 2030-10-12T09:25:00Z 2031-10-12T09:25:00Z
- schedule: CronJob a-namespace-with-a-long-name/month-end-reconciliation-report.v2
  cron: H H * * H
  slots: 2027-03-28T09:25:00Z 2027-04-04T09:25:00Z 2027-04-11T09:25:00Z 2027-04-18T09:25:00Z 2027-04-25T09:25:00Z
- schedule: CronJob a-namespace-with-a-long-name/month-end-reconciliation-report.v2
  cron: H(10-39) H(0-5) H(3-9) * *
  slots: 2027-04-07T03:35:00Z 2027-05-07T03:35:00Z 2027-06-07T03:35:00Z 2027-07-07T03:35:00Z 2027-08-07T03:35:00Z
- schedule: CronJob a-namespace-with-a-long-name/month-end-reconciliation-report.v2
  cron: H/20 H(6-17)/8 * * *
  slots: 2027-03-26T15:05:00Z 2027-03-26T15:25:00Z 2027-03-26T15:45:00Z 2027-03-27T07:05:00Z 2027-03-27T07:25:00Z
- schedule: Plan shop/report
  cron: H H H H *
  slots: 2027-10-06T06:08:00Z 2028-10-06T06:08:00Z 2029-10-06T06:08:00Z 2030-10-06T06:08:00Z 2031-10-06T06:08:00Z
- schedule: Plan shop/report
  cron: H H * * H
  slots: 2027-03-28T06:08:00Z 2027-04-04T06:08:00Z 2027-04-11T06:08:00Z 2027-04-18T06:08:00Z 2027-04-25T06:08:00Z
- schedule: Plan shop/report
  cron: H(10-39) H(0-5) H(3-9) * *
  slots: 2027-04-08T00:18:00Z 2027-05-08T00:18:00Z 2027-06-08T00:18:00Z 2027-07-08T00:18:00Z 2027-08-08T00:18:00Z
- schedule: Plan shop/report
  cron: H/20 H(6-17)/8 * * *
  slots: 2027-03-26T12:08:00Z 2027-03-26T12:28:00Z 2027-03-26T12:48:00Z 2027-03-27T12:08:00Z 2027-03-27T12:28:00Z
- schedule: Plan default/orders
  cron: H H H H *
  slots: 2027-08-08T14:17:00Z 2028-08-08T14:17:00Z 2029-08-08T14:17:00Z 2030-08-08T14:17:00Z 2031-08-08T14:17:00Z
- schedule: Plan default/orders
  cron: H H * * H
  slots: 2027-03-26T14:17:00Z 2027-04-02T14:17:00Z 2027-04-09T14:17:00Z 2027-04-16T14:17:00Z 2027-04-23T14:17:00Z
- schedule: Plan default/orders
  cron: H(10-39) H(0-5) H(3-9) * *
  slots: 2027-04-03T02:27:00Z 2027-05-03T02:27:00Z 2027-06-03T02:27:00Z 2027-07-03T02:27:00Z 2027-08-03T02:27:00Z
- schedule: Plan default/orders
  cron: H/20 H(6-17)/8 * * *
  slots: 2027-03-26T12:17:00Z 2027-03-26T12:37:00Z 2027-03-26T12:57:00Z 2027-03-27T12:17:00Z 2027-03-27T12:37:00Z
- schedule: CronJob shop/report
  cron: 0 18 L * *
  slots: 2027-03-31T18:00:00Z 2027-04-30T18:00:00Z 2027-05-31T18:00:00Z 2027-06-30T18:00:00Z 2027-07-31T18:00:00Z
- schedule: CronJob shop/report
  cron: 0 18 LW * *
  slots: 2027-03-31T18:00:00Z 2027-04-30T18:00:00Z 2027-05-31T18:00:00Z 2027-06-30T18:00:00Z 2027-07-30T18:00:00Z
- schedule: CronJob shop/report
  cron: 0 9 * * FRIL
  slots: 2027-04-30T09:00:00Z 2027-05-28T09:00:00Z 2027-06-25T09:00:00Z 2027-07-30T09:00:00Z 2027-08-27T09:00:00Z
- schedule: CronJob shop/report
  cron: 0 9 * * 2#5
  slots: 2027-03-30T09:00:00Z 2027-06-29T09:00:00Z 2027-08-31T09:00:00Z 2027-11-30T09:00:00Z 2028-02-29T09:00:00Z
- schedule: CronJob shop/report
  cron: 0 9 * * 7
  slots: 2027-03-28T09:00:00Z 2027-04-04T09:00:00Z 2027-04-11T09:00:00Z 2027-04-18T09:00:00Z 2027-04-25T09:00:00Z
- schedule: CronJob shop/report
  cron: |-
    @monthly
    0 0 1,15 * * # twice; 0 12 L * *
  slots: 2027-04-01T00:00:00Z 2027-04-15T00:00:00Z 2027-05-01T00:00:00Z 2027-05-15T00:00:00Z 2027-06-01T00:00:00Z
- schedule: CronJob shop/report
  cron: 30 2 * * *
  zone: Europe/Berlin
  slots: 2027-03-27T01:30:00Z 2027-03-28T01:00:00Z 2027-03-29T00:30:00Z 2027-03-30T00:30:00Z 2027-03-31T00:30:00Z
- schedule: CronJob shop/report
  cron: H H(2-2) * * *
  zone: Europe/Berlin
  slots: 2027-03-27T01:08:00Z 2027-03-28T01:00:00Z 2027-03-29T00:08:00Z 2027-03-30T00:08:00Z 2027-03-31T00:08:00Z
- schedule: Plan shop/report
  cron: H H * * *
  zone: Europe/Berlin
  slots: 2027-03-27T05:08:00Z 2027-03-28T04:08:00Z 2027-03-29T04:08:00Z 2027-03-30T04:08:00Z 2027-03-31T04:08:00Z
- schedule: CronJob shop/report
  cron: 0 6,18 * * *
  except: "* 0-11 * * SAT"
  zone: Europe/Berlin
  slots: 2027-03-26T17:00:00Z 2027-03-27T17:00:00Z 2027-03-28T04:00:00Z 2027-03-28T16:00:00Z 2027-03-29T04:00:00Z
- schedule: CronJob shop/report
  cron: 0 6,18 * * *
  except: 2027-03-27
  zone: Europe/Berlin
  slots: 2027-03-26T17:00:00Z 2027-03-28T04:00:00Z 2027-03-28T16:00:00Z 2027-03-29T04:00:00Z 2027-03-29T16:00:00Z
- schedule: CronJob shop/report
  cron: 0 6,18 * * *
  except: 2027-03-27..2027-03-29
  zone: Europe/Berlin
  slots: 2027-03-26T17:00:00Z 2027-03-30T04:00:00Z 2027-03-30T16:00:00Z 2027-03-31T04:00:00Z 2027-03-31T16:00:00Z
- schedule: CronJob shop/report
  cron: 0 6,18 * * *
  except: 2027-03-27T06:00..2027-03-28T18:00
  zone: Europe/Berlin
  slots: 2027-03-26T17:00:00Z 2027-03-28T16:00:00Z 2027-03-29T04:00:00Z 2027-03-29T16:00:00Z 2027-03-30T04:00:00Z
- schedule: CronJob shop/report
  cron: 0 6,18 * * *
  except: ..2027-05-31
  zone: Europe/Berlin
  slots: 2027-06-01T04:00:00Z 2027-06-01T16:00:00Z 2027-06-02T04:00:00Z 2027-06-02T16:00:00Z 2027-06-03T04:00:00Z
- schedule: CronJob shop/report
  cron: 0 6,18 * * *
  except: 2027-03-28..
  zone: Europe/Berlin
  slots: 2027-03-26T17:00:00Z 2027-03-27T05:00:00Z 2027-03-27T17:00:00Z
- schedule: CronJob shop/report
  cron: 0 9 B#1 * *
  zone: Europe/Berlin
  slots: 2027-04-01T07:00:00Z 2027-05-03T07:00:00Z 2027-06-01T07:00:00Z 2027-07-01T07:00:00Z 2027-08-02T07:00:00Z
- schedule: CronJob shop/report
  cron: 0 9 B#4,B#-1 * *
  zone: Europe/Berlin
  slots: 2027-03-31T07:00:00Z 2027-04-06T07:00:00Z 2027-04-30T07:00:00Z 2027-05-06T07:00:00Z 2027-05-31T07:00:00Z
- schedule: CronJob shop/report
  cron: 0 9 B#-3 * *
  zone: Europe/Berlin
  slots: 2027-03-29T07:00:00Z 2027-04-28T07:00:00Z 2027-05-27T07:00:00Z 2027-06-28T07:00:00Z 2027-07-28T07:00:00Z
- schedule: CronJob shop/report
  cron: 0 9 B#20 * *
  zone: Europe/Berlin
  slots: 2027-04-28T07:00:00Z 2027-05-28T07:00:00Z 2027-06-28T07:00:00Z 2027-07-28T07:00:00Z 2027-08-27T07:00:00Z
- schedule: CronJob shop/report
  cron: 0 9 2027-01-04/14 * *
  zone: Europe/Berlin
  slots: 2027-03-29T07:00:00Z 2027-04-12T07:00:00Z 2027-04-26T07:00:00Z 2027-05-10T07:00:00Z 2027-05-24T07:00:00Z
- schedule: CronJob shop/report
  cron: 0 9 B#1,B#-1 * *
  except: 2027-04-01
  zone: Europe/Berlin
  slots: 2027-03-31T07:00:00Z 2027-04-02T07:00:00Z 2027-04-30T07:00:00Z 2027-05-03T07:00:00Z 2027-05-31T07:00:00Z
- schedule: CronJob shop/report
  cron: 0 9 B#1,B#-1 * *
  except: 2027-04-29..2027-05-04
  zone: Europe/Berlin
  slots: 2027-03-31T07:00:00Z 2027-04-01T07:00:00Z 2027-04-28T07:00:00Z 2027-05-05T07:00:00Z 2027-05-31T07:00:00Z
- schedule: CronJob shop/report
  cron: 0 9 B#1,B#-1 * *
  except: "* * * * MON"
  zone: Europe/Berlin
  slots: 2027-03-31T07:00:00Z 2027-04-01T07:00:00Z 2027-04-30T07:00:00Z 2027-05-04T07:00:00Z 2027-05-28T07:00:00Z
- schedule: CronJob shop/report
  cron: 0 9 B#1,B#-1 * *
  except: 2027-04-01..2027-04-20
  zone: Europe/Berlin
  slots: 2027-03-31T07:00:00Z 2027-04-30T07:00:00Z 2027-05-03T07:00:00Z 2027-05-31T07:00:00Z 2027-06-01T07:00:00Z
- schedule: CronJob shop/report
  cron: 0 9 B#1,B#-1 * *
  except: 2027-04-01T06:00..2027-04-01T12:00
  zone: Europe/Berlin
  slots: 2027-03-31T07:00:00Z 2027-04-30T07:00:00Z 2027-05-03T07:00:00Z 2027-05-31T07:00:00Z 2027-06-01T07:00:00Z
- schedule: CronJob shop/report
  cron: 0 9 B#1,B#-1 * *
  except: ..2027-04-01
  zone: Europe/Berlin
  slots: 2027-04-30T07:00:00Z 2027-05-03T07:00:00Z 2027-05-31T07:00:00Z 2027-06-01T07:00:00Z 2027-06-30T07:00:00Z
- schedule: CronJob shop/report
  cron: 0 9 2027-01-04/14 * *
  except: 2027-04-12
  zone: Europe/Berlin
  slots: 2027-03-29T07:00:00Z 2027-04-26T07:00:00Z 2027-05-10T07:00:00Z 2027-05-24T07:00:00Z 2027-06-07T07:00:00Z
- schedule: Plan shop/report
  cron: H H B#-1 * *
  except: 2027-03-31
  zone: Europe/Berlin
  slots: 2027-03-30T04:08:00Z 2027-04-30T04:08:00Z 2027-05-31T04:08:00Z 2027-06-30T04:08:00Z 2027-07-30T04:08:00Z
