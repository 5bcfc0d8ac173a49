namespace SimGraph.Storage.Lsm;

/// <summary>The result of looking up a key.</summary>
/// <param name="Found">Whether the key exists.</param>
/// <param name="Value">The value; the bytes never change, so the caller may keep them.</param>
public readonly record struct LsmValue(bool Found, ReadOnlyMemory<byte> Value);
