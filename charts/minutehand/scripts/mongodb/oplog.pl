# Reads a gzipped archive of mongodump --oplog, and prepares it for a replay. mongorestore rejects --oplogReplay
# together with a selection of collections, so the archive itself must hold only what may be restored.
# It is in Perl, because the image's tools cannot write BSON. It uses no module, because the image has only perl-base.
# The format: https://github.com/mongodb/mongo-tools/blob/master/common/archive/spec.md
#
# Reads: the arguments COMMAND ARCHIVE INTERNAL DATABASE. INTERNAL is a pattern for the collections that are never
#   restored, and DATABASE is a name, or * for all.
# Leaves on standard output, by COMMAND:
#   databases  the database of each collection that existed at the end of the dump
#   select     an uncompressed archive of these collections, and of the operations on them
#   drop       an oplog that drops each DATABASE or DATABASE.COLLECTION on standard input. It reads no archive.
use strict;

my ($command, $archive, $internal, $database) = @ARGV;
# A reader that ends early reports its own error.
$SIG{PIPE} = 'DEFAULT';
my $TERMINATOR = "\xff" x 4;
# Each takes about 120 bytes of the pod's memory.
my $MOST_DELETIONS = 2_000_000;

# BSON

# The types of values that start with a length, and their further bytes. The other types have a fixed size.
my %BEYOND_LENGTH = (2 => 4, 3 => 0, 4 => 0, 5 => 5, 12 => 16, 13 => 4, 14 => 4, 15 => 0);
my %SIZE = (1 => 8, 6 => 0, 7 => 12, 8 => 1, 9 => 8, 10 => 0, 16 => 4, 17 => 8, 18 => 8, 19 => 16, 127 => 0, 255 => 0);
my $REGULAR_EXPRESSION = 11;

# Returns the names and values of a document, in their order. A value is its type's byte and its own bytes.
sub fields {
  my ($bytes) = @_;
  my ($at, @fields) = (4);
  while (my $type = ord substr $bytes, $at, 1) {
    my $start = index($bytes, "\0", $at) + 1;
    my $size = $SIZE{$type};
    $size = unpack('V', substr $bytes, $start, 4) + $BEYOND_LENGTH{$type} if exists $BEYOND_LENGTH{$type};
    $size = index($bytes, "\0", index($bytes, "\0", $start) + 1) + 1 - $start if $type == $REGULAR_EXPRESSION;
    die "The archive has a damaged document\n" unless $start && defined $size;
    push @fields, substr($bytes, $at + 1, $start - $at - 2), chr($type) . substr $bytes, $start, $size;
    $at = $start + $size;
  }
  return @fields;
}

sub document {
  my $bytes = '';
  while (my ($name, $value) = splice @_, 0, 2) { $bytes .= substr($value, 0, 1) . "$name\0" . substr $value, 1 }
  return pack('V', length($bytes) + 5) . "$bytes\0";
}

sub members { fields(substr $_[0], 1) }
sub text { ord $_[0] == 2 ? substr $_[0], 5, -1 : '' }
sub string { "\x02" . pack 'V/a*', "$_[0]\0" }

# The archive

my $input;

sub take {
  my ($size) = @_;
  read($input, my $bytes, $size) == $size or die "The archive ends early\n";
  return $bytes;
}

# Returns nothing at a terminator.
sub next_document {
  my $length = take(4);
  return $length eq $TERMINATOR ? undef : $length . take(unpack('V', $length) - 4);
}

# Returns the magic number and the header. The definitions of the collections follow.
sub open_archive {
  open $input, '-|', 'gzip', '-dc', '--', $archive or die "Cannot run gzip: $!\n";
  return take(4) . next_document();
}

sub close_archive { close $input or die "gzip cannot read the archive\n" }

# A time series is one collection here, although the server has a view and its buckets.
sub name_of { "$_[0]." . $_[1] =~ s/^system\.buckets\.//r }

# For a definition, or the header of a segment. The oplog's name is ".oplog".
sub name_in {
  my %fields = fields(@_);
  return name_of(text($fields{db}), text($fields{collection}));
}

# The oplog

sub command_entry {
  my ($db, $verb, $collection, @options) = @_;
  my $object = document($verb => string($collection), @options);
  return document(op => string('c'), ns => string("$db.\$cmd"), o => "\x03$object");
}

# Returns the operations of an entry. A replica set writes a transaction's entries at its commit, so all of them count.
sub operations {
  my %entry = @_;
  my ($db, $collection) = split /\./, text($entry{ns}), 2;
  my %operation = (kind => text($entry{op}), db => $db, collection => $collection, entry => \%entry);
  if ($operation{kind} eq 'c') {
    my ($verb, $target, %options) = members($entry{o});
    die "The oplog has a transaction of a sharded cluster\n" if $options{prepare} || $verb eq 'commitTransaction';
    die "The oplog has a renamed collection\n" if $verb eq 'renameCollection';
    if ($verb eq 'applyOps') {
      my @items = members($target);
      return map { operations(members($items[2 * $_ + 1])) } 0 .. @items / 2 - 1;
    }
    @operation{qw(kind collection)} = ($verb, text($target));
  } elsif ($operation{kind} =~ /^[iud]$/) {
    my %key = members($entry{o2} // $entry{o});
    $operation{id} = $key{_id};
    $operation{view} = text($key{_id}) if $collection eq 'system.views';
  } else {
    return;
  }
  $operation{name} = $operation{view} // name_of($db, $operation{collection});
  return \%operation;
}

# Returns a function that turns each entry into its numbered operations.
sub oplog_reader {
  my ($entries, $number) = (0, 0);
  return sub {
    # The first entry is the last one before the dump, which therefore has its effect already.
    return unless $entries++;
    my @operations = operations(fields(@_));
    $_->{number} = ++$number for @operations;
    return @operations;
  };
}

# The first pass

# For each collection that exists, the number of the operation that has created it, or 0.
my %created;
# For each document that an update may not find, the number of its last deletion.
my (%deleted, %has_updates);

sub is_selected { $_[0] !~ /$internal|^[^.]*\.system\.views$/ && ($database eq '*' || index($_[0], "$database.") == 0) }

sub note {
  my ($kind, $db, $name, $view, $id, $number) = @{ $_[0] }{qw(kind db name view id number)};
  if ($kind eq 'dropDatabase') {
    delete @created{ grep { index($_, "$db.") == 0 } keys %created };
  } elsif (!is_selected($name)) {
    return;
  } elsif ($kind eq 'create' || $view && $kind eq 'i' && !exists $created{$name}) {
    $created{$name} = $number;
  } elsif ($kind eq 'drop' || $view && $kind eq 'd') {
    delete $created{$name};
  } elsif ($kind eq 'u') {
    $has_updates{$name} = 1;
  } elsif ($kind eq 'd' && $has_updates{$name} && $command eq 'select') {
    $deleted{"$name\0$id"} = $number;
    die "The oplog deletes more than $MOST_DELETIONS documents\n" if keys %deleted > $MOST_DELETIONS;
  }
}

sub survey {
  my $read = oplog_reader();
  open_archive();
  while (my $definition = next_document()) {
    my $name = name_in($definition);
    $created{$name} = 0 if $name ne '.oplog' && is_selected($name);
  }
  until (eof $input) {
    my $is_oplog = name_in(next_document()) eq '.oplog';
    while (my $document = next_document()) {
      if ($is_oplog) { note($_) for $read->($document) }
    }
  }
  close_archive();
}

# The second pass

# Returns the entries that replay an operation.
sub entries_for {
  my ($kind, $db, $collection, $name, $view, $id, $number, $entry) =
    @{ $_[0] }{qw(kind db collection name view id number entry)};
  return unless exists $created{$name} && $number >= $created{$name};
  # The dump may have missed a document that was deleted later, and the server rejects an update that finds nothing.
  return if $kind eq 'u' && $number < ($deleted{"$name\0$id"} // 0);
  if ($view) {
    return if $kind eq 'd';
    # Not even the role root may write to system.views.
    my %options = members($entry->{o});
    delete $options{_id};
    my $own = substr $view, length "$db.";
    return command_entry($db, drop => $own), command_entry($db, create => $own, %options);
  }
  # The target may have this collection with later documents.
  my @before = $kind eq 'create' && $collection ne 'system.js' ? command_entry($db, drop => $collection) : ();
  # The other fields describe the source's sessions and files.
  return @before, document(map { $_ => $entry->{$_} } qw(op ns o), $kind eq 'u' ? 'o2' : ());
}

# CRC-64/XZ, with which the archive ends each collection.
my @CRC_TABLE = map {
  my $crc = $_;
  $crc = $crc >> 1 ^ ($crc & 1 ? 0xC96C5795D7870F42 : 0) for 1 .. 8;
  $crc;
} 0 .. 255;

sub extend_crc {
  my ($crc, $bytes) = (~$_[0], $_[1]);
  $crc = $CRC_TABLE[($crc ^ vec $bytes, $_, 8) & 255] ^ $crc >> 8 for 0 .. length($bytes) - 1;
  return ~$crc;
}

sub is_kept { $_[0] eq '.oplog' || exists $created{ $_[0] } }

sub print_selection {
  my ($read, $crc) = (oplog_reader(), 0);
  print open_archive();
  while (my $definition = next_document()) { print $definition if is_kept(name_in($definition)) }
  print $TERMINATOR;
  until (eof $input) {
    my $header = next_document();
    my $name = name_in($header);
    if ($name eq '.oplog') {
      print document(%{ { fields($header), CRC => "\x12" . pack 'Q<', $crc } });
      while (my $entry = next_document()) {
        my $bytes = join '', map { entries_for($_) } $read->($entry);
        $crc = extend_crc($crc, $bytes);
        print $bytes;
      }
      print $TERMINATOR;
    } elsif (is_kept($name)) {
      print $header;
      while (my $document = next_document()) { print $document }
      print $TERMINATOR;
    } else {
      1 while next_document();
    }
  }
  close_archive();
}

sub drop_entry {
  my ($db, $collection) = split /\./, $_[0], 2;
  return command_entry($db, drop => $collection) if defined $collection;
  my $object = document(dropDatabase => "\x10" . pack 'V', 1);
  return document(op => string('c'), ns => string("$db.\$cmd"), o => "\x03$object");
}

if ($command eq 'drop') {
  print drop_entry($_) for map { /(.+)/ } <STDIN>;
  exit;
}
survey();
if ($command eq 'select') {
  print_selection();
} else {
  print s/\..*//sr, "\n" for keys %created;
}
