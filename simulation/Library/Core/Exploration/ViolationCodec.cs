using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Exploration;

/// <summary>Encodes the data of a violation at the end of a recording. An empty text stands for a missing one.</summary>
internal static class ViolationCodec
{
    public static void Write(ArtifactWriter writer, Violation violation)
    {
        writer.Text(violation.Machine ?? string.Empty);
        writer.Text(violation.Task ?? string.Empty);
        writer.Text(violation.ExceptionType ?? string.Empty);
        writer.Text(violation.Detail ?? string.Empty);
        writer.Number(violation.ExitCode is { } code ? (uint)code + 1UL : 0);
        writer.Number((ulong)violation.Frames.Count);
        foreach (CodeFrame frame in violation.Frames)
        {
            writer.Text(frame.Method);
            writer.Text(frame.Source ?? string.Empty);
        }

        writer.Number((ulong)violation.Sections.Count);
        foreach (ViolationSection section in violation.Sections)
        {
            writer.Number((ulong)section.Kind);
            writer.Text(Secrets.Hide(section.Text));
            writer.Text(section.Machine ?? string.Empty);
        }
    }

    /// <exception cref="FormatException">The data is damaged.</exception>
    public static Violation Read(ArtifactReader reader, Violation violation) => violation with
    {
        Machine = ReadOptional(reader),
        Task = ReadOptional(reader),
        ExceptionType = ReadOptional(reader),
        Detail = ReadOptional(reader),
        ExitCode = reader.Number() is > 0 and var code ? (int)(code - 1) : null,
        Frames = reader.List(int.MaxValue, static reader => new CodeFrame(reader.Text(), ReadOptional(reader))),
        Sections = reader.List(int.MaxValue, static reader => new ViolationSection(ReadKind(reader), reader.Text(), ReadOptional(reader))),
    };

    private static string? ReadOptional(ArtifactReader reader) => reader.Text() is [_, ..] text ? text : null;

    private static SectionKind ReadKind(ArtifactReader reader)
    {
        ulong kind = reader.Number();
        return kind <= int.MaxValue && Enum.IsDefined((SectionKind)kind) ? (SectionKind)kind
            : throw new FormatException($"damaged: no section of a violation has the number {kind}");
    }
}
