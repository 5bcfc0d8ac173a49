namespace SimGraph.Posix.Files;

/// <summary>A real folder that a program sees at a place that is the same on every developer's machine.</summary>
/// <param name="Place">Where the program sees it, such as <c>app</c>.</param>
/// <param name="Source">Its real path, in the form of a place.</param>
internal sealed record FolderMount(string Place, string Source)
{
    /// <summary>Whether the real path leads to <see cref="Place"/>, so that both paths show the program's changes.</summary>
    public bool RedirectsSource { get; init; } = true;

    /// <summary>Whether ".." leads from <see cref="Place"/> to the real parent folder, as from the target of a symbolic link.</summary>
    public bool KeepsParent { get; init; } = true;

    /// <summary>The real path of a place within <see cref="Place"/>. The slash makes Linux follow a source that is a link.</summary>
    public string RealPathOf(string place) => MachineFiles.Decode($"/{Source}/{place[Place.Length..].TrimStart('/')}");
}
