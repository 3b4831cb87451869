/**
 * The parameter `bucket` of the shipped strategies: an S3 bucket, or `TYPE:PATH` for another back end of rclone.
 * A URL does not match. Helm also evaluates this pattern, so it must be valid in Go.
 */
export const BUCKET_SYNTAX = /^([^:]*|[a-z0-9]+:(\/|\/?[^:/][^:]*))$/;
