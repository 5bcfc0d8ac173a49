namespace SimGraph.Posix.Files;

/// <summary>
/// Folders such as /tmp and the home folder, which start empty: their real content, such as the lock of a real server, differs between
/// machines. A real entry can be reached only if a command or a real link names it.
/// </summary>
internal sealed class PrivateFolders(params string[] places)
{
    private readonly HashSet<string> _texts = [];

    public bool Contains(string place) => places.Contains(place);

    public void Reveal(params IEnumerable<string> texts) =>
        _texts.UnionWith(texts.Where(text => Array.Exists(places, place => text.Contains($"/{place}/", StringComparison.Ordinal))));

    public bool Hides(string place)
    {
        foreach (string folder in places)
        {
            if (place.Length > folder.Length && MachineFiles.IsWithin(place, folder))
            {
                string entry = $"/{(place.IndexOf('/', folder.Length + 1) is var end and >= 0 ? place[..end] : place)}";
                return !_texts.Any(text => text.Split(entry).Skip(1).Any(static rest => rest is [] || !IsPartOfName(rest[0])));
            }
        }

        return false;
    }

    private static bool IsPartOfName(char next) => char.IsLetterOrDigit(next) || next is '.' or '-' or '_';
}
