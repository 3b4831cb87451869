import { type Environment, EvaluationError } from '@marcbachmann/cel-js';
import { sameValue } from '#core/object/canonical.ts';
import type { FunctionSet } from './function-set.ts';

/** 4 bytes for IPv4, 16 for IPv6. */
type IpAddress = readonly number[];

function fourBytes(text: string): readonly number[] | undefined {
  const parts = text.split('.');
  const valid = parts.length === 4 && parts.every((part) => /^(?:0|[1-9]\d{0,2})$/.test(part));
  const bytes = parts.map(Number);
  return valid && bytes.every((byte) => byte <= 255) ? bytes : undefined;
}

function groupBytes(text: string): readonly number[] | undefined {
  if (text === '') return [];
  const bytes: number[] = [];
  for (const group of text.split(':')) {
    if (!/^[0-9A-Fa-f]{1,4}$/.test(group)) return undefined;
    const value = Number.parseInt(group, 16);
    bytes.push(value >> 8, value & 255);
  }
  return bytes;
}

function sixteenBytes(text: string): readonly number[] | undefined {
  const halves = text.split('::');
  if (halves.length > 2) return undefined;
  const [head, tail] = halves.map(groupBytes);
  if (head === undefined || (halves.length === 2 && tail === undefined)) return undefined;
  if (halves.length === 1) return head.length === 16 ? head : undefined;
  const missing = 16 - head.length - (tail?.length ?? 0);
  return missing < 2 ? undefined : [...head, ...new Array<number>(missing).fill(0), ...(tail ?? [])];
}

/** Like Kubernetes, rejects zones, leading zeros and IPv4-mapped IPv6 addresses. */
function parseAddress(text: string): IpAddress | undefined {
  if (text.length > 45) return undefined;
  const bytes = text.includes(':') ? sixteenBytes(text) : fourBytes(text);
  const mapped = bytes?.length === 16 && bytes.slice(0, 10).every((byte) => byte === 0);
  return mapped && bytes[10] === 255 && bytes[11] === 255 ? undefined : bytes;
}

/** Finds the first longest run of two or more zero groups. */
function longestZeros(groups: readonly string[]): { readonly from: number; readonly count: number } {
  let best = { from: 0, count: 0 };
  for (let from = 0; from < groups.length; from++) {
    let count = 0;
    while (groups[from + count] === '0') count++;
    if (count > best.count) best = { from, count };
  }
  return best;
}

function addressText(bytes: IpAddress): string {
  if (bytes.length === 4) return bytes.join('.');
  const groups = Array.from({ length: 8 }, (_, index) =>
    (((bytes[2 * index] ?? 0) << 8) | (bytes[2 * index + 1] ?? 0)).toString(16),
  );
  const { from, count } = longestZeros(groups);
  if (count < 2) return groups.join(':');
  return `${groups.slice(0, from).join(':')}::${groups.slice(from + count).join(':')}`;
}

/** Clears all bits after the prefix. */
function maskToPrefix(bytes: IpAddress, prefix: number): IpAddress {
  return bytes.map((byte, index) => {
    const kept = Math.min(8, Math.max(0, prefix - 8 * index));
    return byte & (0xff << (8 - kept)) & 0xff;
  });
}

class IpValue {
  readonly address: IpAddress;

  constructor(address: IpAddress) {
    this.address = address;
  }

  equals(other: unknown): boolean {
    return other instanceof IpValue && sameValue(this.address, other.address);
  }
}

class CidrValue {
  readonly address: IpAddress;
  readonly prefix: number;

  constructor(address: IpAddress, prefix: number) {
    this.address = address;
    this.prefix = prefix;
  }

  equals(other: unknown): boolean {
    return (
      other instanceof CidrValue && this.prefix === other.prefix && sameValue(this.address, other.address)
    );
  }
}

function ip(text: string): IpValue {
  const address = parseAddress(text);
  if (address === undefined) throw new EvaluationError(`invalid IP address: ${text.slice(0, 60)}`);
  return new IpValue(address);
}

function parseCidr(text: string): CidrValue | undefined {
  const match = /^([^/]+)\/(0|[1-9]\d{0,2})$/.exec(text);
  const address = match === null ? undefined : parseAddress(match[1] ?? '');
  const prefix = Number(match?.[2]);
  if (address === undefined || prefix > address.length * 8) return undefined;
  return new CidrValue(address, prefix);
}

function cidr(text: string): CidrValue {
  const value = parseCidr(text);
  if (value === undefined) throw new EvaluationError(`invalid CIDR: ${text.slice(0, 60)}`);
  return value;
}

function isZero(address: IpAddress): boolean {
  return address.every((byte) => byte === 0);
}

function isLoopback(bytes: IpAddress): boolean {
  return bytes.length === 4
    ? bytes[0] === 127
    : bytes.slice(0, 15).every((byte) => byte === 0) && bytes[15] === 1;
}

function isMulticast(bytes: IpAddress): boolean {
  return bytes.length === 4 ? ((bytes[0] ?? 0) & 0xf0) === 0xe0 : bytes[0] === 0xff;
}

function isLinkLocalMulticast(bytes: IpAddress): boolean {
  if (bytes.length === 4) return bytes[0] === 224 && bytes[1] === 0 && bytes[2] === 0;
  return bytes[0] === 0xff && ((bytes[1] ?? 0) & 0x0f) === 2;
}

function isLinkLocalUnicast(bytes: IpAddress): boolean {
  if (bytes.length === 4) return bytes[0] === 169 && bytes[1] === 254;
  return bytes[0] === 0xfe && ((bytes[1] ?? 0) & 0xc0) === 0x80;
}

function isGlobalUnicast(address: IpAddress): boolean {
  const broadcast = address.length === 4 && address.every((byte) => byte === 255);
  const special = [isZero, isLoopback, isMulticast, isLinkLocalUnicast].some((is) => is(address));
  return !broadcast && !special;
}

function contains(range: CidrValue, bytes: IpAddress): boolean {
  return sameValue(maskToPrefix(range.address, range.prefix), maskToPrefix(bytes, range.prefix));
}

function containsRange(range: CidrValue, { address, prefix }: CidrValue): boolean {
  return prefix >= range.prefix && contains(range, address);
}

function addAddressFunctions({ add }: FunctionSet): void {
  const family = ({ address }: IpValue): bigint => (address.length === 4 ? 4n : 6n);
  add('isIP(string): bool', (text: string) => parseAddress(text) !== undefined);
  add('ip(string): IP', ip);
  add('ip_isCanonical(string): bool', (text: string) => addressText(ip(text).address) === text);
  add('IP.family(): int', family);
  add('IP.isUnspecified(): bool', ({ address }: IpValue) => isZero(address));
  add('IP.isLoopback(): bool', ({ address }: IpValue) => isLoopback(address));
  add('IP.isLinkLocalMulticast(): bool', ({ address }: IpValue) => isLinkLocalMulticast(address));
  add('IP.isLinkLocalUnicast(): bool', ({ address }: IpValue) => isLinkLocalUnicast(address));
  add('IP.isGlobalUnicast(): bool', ({ address }: IpValue) => isGlobalUnicast(address));
}

/** Kubernetes' CEL libraries for addresses and their ranges. */
export function addIpFunctions(set: FunctionSet, environment: Environment): void {
  environment.registerType('IP', { ctor: IpValue, fields: {} });
  environment.registerType('CIDR', { ctor: CidrValue, fields: {} });
  addAddressFunctions(set);
  const { add } = set;
  add('isCIDR(string): bool', (text: string) => parseCidr(text) !== undefined);
  add('cidr(string): CIDR', cidr);
  add('CIDR.ip(): IP', ({ address }: CidrValue) => new IpValue(address));
  add('CIDR.prefixLength(): int', ({ prefix }: CidrValue) => BigInt(prefix));
  add(
    'CIDR.masked(): CIDR',
    ({ address, prefix }: CidrValue) => new CidrValue(maskToPrefix(address, prefix), prefix),
  );
  add('CIDR.containsIP(string): bool', (range: CidrValue, text: string) => contains(range, ip(text).address));
  add('CIDR.containsIP(IP): bool', (range: CidrValue, { address }: IpValue) => contains(range, address));
  add('CIDR.containsCIDR(string): bool', (range: CidrValue, text: string) =>
    containsRange(range, cidr(text)),
  );
  add('CIDR.containsCIDR(CIDR): bool', containsRange);
}
