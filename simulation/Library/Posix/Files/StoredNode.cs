namespace SimGraph.Posix.Files;

/// <summary>A real file, folder or link, or one of an image, which can be copied to the simulated disk.</summary>
/// <param name="Status">Its attributes, as programs see them.</param>
/// <param name="RealPath">Where the content of a regular file is.</param>
/// <param name="Link">The target of a symbolic link.</param>
internal sealed record StoredNode(NodeStatus Status, string RealPath, string? Link);
