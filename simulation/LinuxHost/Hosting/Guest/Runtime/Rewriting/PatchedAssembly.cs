namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>An in-memory assembly that is loaded instead of the file.</summary>
/// <param name="Code">The assembly image.</param>
/// <param name="Symbols">The portable PDB, or null.</param>
internal sealed record PatchedAssembly(byte[] Code, byte[]? Symbols);
