namespace SimGraph.Hosting.Guest.Runtime.Files;

/// <summary>The entries of an open folder that the program has not read yet.</summary>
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
