namespace SimGraph.Http.Imports;

/// <summary>One file of an upload: its name for messages, its label or edge type, and its range in the temporary file.</summary>
internal sealed record UploadPart(string Name, string? Tag, long Start, long End);
