namespace SimGraph.Hosting.Native.Files;

/// <summary>
/// Hides what other programs keep in the real /tmp and /var/tmp, such as the lock of a real server, because it changes all the time. An
/// entry is visible only if a command or a real link names it.
/// </summary>
internal sealed class TemporaryFolders
{
    private readonly HashSet<string> _texts = [];

    public static IReadOnlyList<string> Places { get; } = ["tmp", "var/tmp"];

    public void Reveal(NativeCommand command)
    {
        string[] paths = [.. command.Arguments.Select(argument => Path.Combine(command.WorkingFolder, argument))];
        Array.ForEach([command.Program, command.WorkingFolder, .. command.Variables, .. paths], Reveal);
    }

    public void Reveal(string text)
    {
        if (text.Contains("/tmp/", StringComparison.Ordinal))
        {
            _texts.Add($"{text}/");
        }
    }

    public bool Hides(string place)
    {
        foreach (string folder in Places)
        {
            if (place.Length > folder.Length && place[folder.Length] == '/' && place.StartsWith(folder, StringComparison.Ordinal))
            {
                string entry = $"/{(place.IndexOf('/', folder.Length + 1) is var end and >= 0 ? place[..end] : place)}";
                return !_texts.Any(text => text.Split(entry).Skip(1).Any(static rest => rest is [] || !IsPartOfName(rest[0])));
            }
        }

        return false;
    }

    private static bool IsPartOfName(char next) => char.IsLetterOrDigit(next) || next is '.' or '-' or '_';
}
