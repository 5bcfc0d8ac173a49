namespace SimGraph.Simulation.Kernel;

/// <summary>A part of a violation's message.</summary>
/// <param name="Kind">Its purpose.</param>
/// <param name="Text">Its lines, without a heading.</param>
/// <param name="Machine">The machine of a wait.</param>
internal sealed record ViolationSection(SectionKind Kind, string Text, string? Machine = null)
{
    private string Indented => $"\n{Text}".Replace("\n", "\n  ", StringComparison.Ordinal);

    /// <summary>Returns the text as it appears in the message, with its heading and punctuation.</summary>
    public override string ToString() => Kind switch
    {
        SectionKind.Subject => $"{Text} ",
        SectionKind.Statement => Text,
        SectionKind.Hint => $" ({Text})",
        SectionKind.Evidence => $":\n{Text}",
        SectionKind.Tasks => $"; {Text}",
        SectionKind.Wait => $"\nOn {Machine}, {Text}",
        SectionKind.State => $"\nState at that moment:{Indented}",
        SectionKind.Details => $"\nDetails of the run:{Indented}",
        SectionKind.Output => $"\nThe programs printed, at the end:\n{Text}",
        _ => $"\n{Text}",
    };
}
