namespace SimGraph.Simulation.Testing;

/// <summary>Writes the commands that are printed on Windows.</summary>
internal static class PowerShellSyntax
{
    /// <summary>Double quotes are preferred, because cmd understands them too.</summary>
    public static string Quote(string word) =>
        word.All(static letter => char.IsLetterOrDigit(letter) || letter is '.' or '_' or '/' or '\\' or ':' or '~' or '+' or '-') ? word
        : word.AsSpan().ContainsAny("$`\"") ? Literal(word)
        : $"\"{word}\"";

    /// <summary>Without the call operator, PowerShell takes a quoted program for a string.</summary>
    public static string Call(string command) => command is ['"' or '\'', ..] ? $"& {command}" : command;

    public static string Assign(string variable, string value) => $"$env:{variable}={Literal(value)}; ";

    private static string Literal(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";
}
