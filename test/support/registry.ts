import { DRIVERS } from '#drivers.ts';
import { KINDS } from '#kinds.ts';
import { FORECAST_RECORDS } from '#schedules/forecast-only/index.ts';

export const REGISTRY = { kinds: KINDS, drivers: DRIVERS, forecastRecords: FORECAST_RECORDS };
