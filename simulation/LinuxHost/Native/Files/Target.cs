using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Files;

/// <summary>What the path or the descriptor of a call refers to.</summary>
/// <param name="Error">An errno, or 0.</param>
/// <param name="Place">The resolved path, which need not exist; empty for the root, and for a descriptor without a path.</param>
/// <param name="File">Null for a path and for a real descriptor.</param>
internal readonly record struct Target(int Error, string Place = "", OpenFile? File = null);
