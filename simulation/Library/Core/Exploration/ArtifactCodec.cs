// Layout of an artifact, little-endian: mark (8 bytes), version (4), body, XxHash128 of all preceding bytes (16). As in PNG, the mark
// contains a byte above 127 and a line ending, to detect a transfer in text mode. Numbers in the body are varints (LEB128); strings are
// length-prefixed UTF-8. The choices are two Brotli streams, values as varints and fingerprints as 16-bit numbers, because they compress
// better separately. The checksum is verified before the body is parsed, and every length is checked against the remaining bytes, so a
// damaged file cannot use more memory than its size.
//
// Version 2 has the layout of version 1 and indicates that a strategy picked the run's schedule (IChoiceSource.Picks); a run scheduled by
// priorities stays version 1. Version 3, also scheduled by priorities, appends the run's plan and its fixed choice sites after the choices.
//
// Version 4 follows the choices with the number of omitted choices, a flag for a plan, and, if it is set, the rest of version 3.
//
// Version 5, for a run with a violation, has the number of one of these layouts, a body in that layout, and the data of the violation.

using System.Buffers.Binary;
using System.Collections.Immutable;
using System.IO.Compression;
using System.IO.Hashing;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Exploration;

internal static class ArtifactCodec
{
    public const uint Version = 5;
    private const uint OmissionVersion = 4;
    private const uint PlanVersion = 3;
    private const uint PicksVersion = 2;
    private const uint PrioritiesVersion = 1;
    private const int ChecksumBytes = 16;
    private const int HeadBytes = 12;
    private const int ListMax = 65_536;
    private const int ChoicesMax = 200_000_000;

    private static ReadOnlySpan<byte> Mark => [0x89, (byte)'S', (byte)'I', (byte)'M', (byte)'G', (byte)'R', 0x0D, 0x0A];

    /// <exception cref="ArtifactException">The run is too long.</exception>
    public static byte[] Encode(RunArtifact artifact)
    {
        if (artifact.Choices.Count > ChoicesMax)
        {
            throw new ArtifactException(
                $"{artifact.FileName}: {artifact.Choices.Count} choices are more than an artifact holds; replay the run by its seed");
        }

        using var stream = new MemoryStream();
        stream.Write(Mark);
        Span<byte> version = stackalloc byte[4];
        BinaryPrimitives.WriteUInt32LittleEndian(version, artifact.Violation is null ? LayoutOf(artifact) : Version);
        stream.Write(version);
        var writer = new ArtifactWriter(stream);
        if (artifact.Violation is { } violation)
        {
            writer.Number(LayoutOf(artifact));
            WriteBody(writer, artifact with { Violation = violation with { Sections = [] } });
            ViolationCodec.Write(writer, violation);
        }
        else
        {
            WriteBody(writer, artifact);
        }

        byte[] body = stream.ToArray();
        return [.. body, .. XxHash128.Hash(body)];
    }

    /// <exception cref="FormatException">The bytes are not an artifact, have a newer version, or are damaged.</exception>
    public static RunArtifact Decode(byte[] bytes)
    {
        if (bytes.Length < HeadBytes + ChecksumBytes || !bytes.AsSpan().StartsWith(Mark))
        {
            throw new FormatException("not an artifact of simgraph");
        }

        uint version = BinaryPrimitives.ReadUInt32LittleEndian(bytes.AsSpan(8));
        if (version > Version)
        {
            throw new FormatException(
                $"an artifact of format {version}; this simgraph reads format {Version}: use the one that wrote it, or a newer one");
        }

        ReadOnlySpan<byte> covered = bytes.AsSpan(0, bytes.Length - ChecksumBytes);
        if (!XxHash128.Hash(covered).AsSpan().SequenceEqual(bytes.AsSpan(covered.Length)))
        {
            throw new FormatException("damaged: the checksum does not match; copy it again from where it was written");
        }

        var reader = new ArtifactReader(bytes.AsMemory(HeadBytes, covered.Length - HeadBytes));
        ulong layout = version == Version ? reader.Number() : version;
        RunArtifact artifact = ReadBody(reader, picks: layout == PicksVersion);
        if (layout == OmissionVersion)
        {
            artifact.Choices.Omitted = reader.Signed();
        }

        if (layout == PlanVersion || (layout == OmissionVersion && reader.Number() == 1))
        {
            artifact = artifact with
            {
                Plan = reader.Text(),
                Fixed = reader.List(ListMax, static reader => KeyValuePair.Create(reader.Text(), ReadAnswer(reader)))
                    .ToImmutableSortedDictionary(StringComparer.Ordinal),
            };
        }

        if (artifact.Violation is { } stored)
        {
            Violation violation = version == Version ? ViolationCodec.Read(reader, stored) : ViolationMigration.Upgrade(stored);
            artifact = artifact with { Violation = violation };
        }

        return reader.AtEnd ? artifact : throw new FormatException("damaged: there are bytes after its end");
    }

    private static uint LayoutOf(RunArtifact artifact) => artifact switch
    {
        { Choices.Omitted: > 0 } => OmissionVersion,
        { Plan: not null } => PlanVersion,
        _ => artifact.Choices.Picks ? PicksVersion : PrioritiesVersion,
    };

    private static void WriteBody(ArtifactWriter writer, RunArtifact artifact)
    {
        writer.Text(artifact.Scenario);
        writer.Text(artifact.Profile);
        writer.Number(artifact.Seed);
        writer.Number(artifact.Hash);
        writer.Number((ulong)artifact.Steps);
        writer.Number((ulong)artifact.Options.Count);
        foreach ((string name, string value) in artifact.Options)
        {
            writer.Text(name);
            writer.Text(value);
        }

        writer.Number((ulong)artifact.Build.Modules.Count);
        foreach ((string name, Guid moduleVersion) in artifact.Build.Modules)
        {
            writer.Text(name);
            writer.Bytes(moduleVersion.ToByteArray());
        }

        writer.Number(artifact.Violation is null ? 0UL : 1UL);
        if (artifact.Violation is { } violation)
        {
            writer.Number((ulong)violation.Class);
            writer.Text(violation.Name);
            writer.Text(violation.Message);
            writer.Number((ulong)violation.Step);
            writer.Number((ulong)violation.At.Ticks);
        }

        writer.Number((ulong)artifact.Checkpoints.Count);
        foreach (HashCheckpoint checkpoint in artifact.Checkpoints)
        {
            writer.Number((ulong)checkpoint.Step);
            writer.Number(checkpoint.Hash);
        }

        WriteChoices(writer, artifact.Choices);
        if (artifact.Choices.Omitted > 0)
        {
            writer.Number((ulong)artifact.Choices.Omitted);
            writer.Number(artifact.Plan is null ? 0UL : 1UL);
        }

        if (artifact.Plan is not null)
        {
            writer.Text(artifact.Plan);
            writer.Number((ulong)artifact.Fixed.Count);
            foreach ((string site, FixedAnswer answer) in artifact.Fixed)
            {
                writer.Text(site);
                writer.Number((ulong)answer);
            }
        }
    }

    private static RunArtifact ReadBody(ArtifactReader reader, bool picks) => new()
    {
        Scenario = reader.Text(),
        Profile = reader.Text(),
        Seed = reader.Number(),
        Hash = reader.Number(),
        Steps = reader.Signed(),
        Options = reader.List(ListMax, static reader => new KeyValuePair<string, string>(reader.Text(), reader.Text())),
        Build = new BuildIdentity(
            reader.List(ListMax, static reader => new KeyValuePair<string, Guid>(reader.Text(), new Guid(reader.Bytes().Span)))),
        Violation = reader.Number() == 0 ? null : ReadViolation(reader),
        Checkpoints = reader.List(ListMax, static reader => new HashCheckpoint(reader.Signed(), reader.Number())),
        Choices = ReadChoices(reader, picks),
    };

    private static FixedAnswer ReadAnswer(ArtifactReader reader) => reader.Number() switch
    {
        (ulong)FixedAnswer.Least => FixedAnswer.Least,
        (ulong)FixedAnswer.Largest => FixedAnswer.Largest,
        ulong other => throw new FormatException($"damaged: {other} is not a valid answer for a fixed choice site"),
    };

    private static Violation ReadViolation(ArtifactReader reader)
    {
        ulong violationClass = reader.Number();
        return violationClass <= int.MaxValue && Enum.IsDefined((ViolationClass)violationClass)
            ? new Violation((ViolationClass)violationClass, reader.Text(), reader.Text(), reader.Signed(), new TimeSpan(reader.Signed()))
            : throw new FormatException($"damaged: no class of violations has the number {violationClass}");
    }

    private static void WriteChoices(ArtifactWriter writer, ChoiceRecording choices)
    {
        using var values = new MemoryStream();
        using var questions = new MemoryStream();
        using (var packed = new BufferedStream(new BrotliStream(values, CompressionLevel.Fastest, leaveOpen: true), 1 << 16))
        {
            var valueWriter = new ArtifactWriter(packed);
            for (int i = 0; i < choices.Count; i++)
            {
                valueWriter.Number(choices.ValueAt(i));
            }
        }

        using (var packed = new BufferedStream(new BrotliStream(questions, CompressionLevel.Fastest, leaveOpen: true), 1 << 16))
        {
            for (int i = 0; i < choices.Count; i++)
            {
                ushort question = choices.QuestionAt(i);
                packed.WriteByte((byte)question);
                packed.WriteByte((byte)(question >> 8));
            }
        }

        writer.Number((ulong)choices.Count);
        writer.Bytes(values.GetBuffer().AsSpan(0, (int)values.Length));
        writer.Bytes(questions.GetBuffer().AsSpan(0, (int)questions.Length));
    }

    private static ChoiceRecording ReadChoices(ArtifactReader reader, bool picks)
    {
        ulong count = reader.Number();
        if (count > ChoicesMax)
        {
            throw new FormatException($"damaged: it claims {count} choices; the most is {ChoicesMax}");
        }

        using Stream values = Unpack(reader.Bytes());
        using Stream questions = Unpack(reader.Bytes());
        var choices = new ChoiceRecording { Picks = picks };
        for (ulong i = 0; i < count; i++)
        {
            choices.Add(ReadValue(values), (ushort)(ReadByte(questions) | (ReadByte(questions) << 8)));
        }

        return values.ReadByte() < 0 && questions.ReadByte() < 0 ? choices
            : throw new FormatException("damaged: there are more choices than declared");
    }

    private static BufferedStream Unpack(ReadOnlyMemory<byte> packed) =>
        new(new BrotliStream(new MemoryStream(packed.ToArray()), CompressionMode.Decompress), 1 << 16);

    private static uint ReadValue(Stream stream)
    {
        uint value = 0;
        for (int shift = 0; shift < 35; shift += 7)
        {
            int next = ReadByte(stream);
            value |= (uint)(next & 0x7F) << shift;
            if (next < 0x80)
            {
                return value;
            }
        }

        throw new FormatException("damaged: a choice is longer than 32 bits");
    }

    private static int ReadByte(Stream stream)
    {
        int next = stream.ReadByte();
        return next >= 0 ? next : throw new FormatException("damaged: there are fewer choices than declared");
    }
}
