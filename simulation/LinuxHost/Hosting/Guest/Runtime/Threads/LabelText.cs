using SimGraph.InterceptionPatcher.Accesses;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Reads the texts of <see cref="AccessLabels"/>, such as "wrote `count` at Cart.cs:31".</summary>
internal static class LabelText
{
    public static string ActionOf(string label) => Split(label).Verb switch
    {
        "wrote" => "writes",
        "used" => "uses",
        "changed" => "changes",
        "called" => "calls",
        _ => "reads",
    } + label[label.IndexOf(' ', StringComparison.Ordinal)..];

    /// <summary>Whether the order of the two accesses can matter.</summary>
    public static bool Conflict(string label, string other) =>
        Split(label).Target == Split(other).Target && (Split(label).Verb != "read" || Split(other).Verb != "read");

    public static (string Verb, string Target, string Line) Split(string label)
    {
        int verb = label.IndexOf(' ', StringComparison.Ordinal);
        int at = label.IndexOf(" at ", StringComparison.Ordinal);
        return (label[..verb], label[(verb + 1)..at], label[(at + " at ".Length)..]);
    }
}
