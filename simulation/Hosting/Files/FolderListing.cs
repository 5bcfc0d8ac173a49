namespace SimGraph.Hosting.Files;

/// <summary>What a program has yet to read of a folder.</summary>
internal sealed class FolderListing(List<string> entries, nint nameBuffer)
{
    private int _next;

    /// <summary>Native memory that holds the name that was read last.</summary>
    public nint NameBuffer => nameBuffer;

    public bool TryTake(out string name)
    {
        bool any = _next < entries.Count;
        name = any ? entries[_next++] : string.Empty;
        return any;
    }
}
