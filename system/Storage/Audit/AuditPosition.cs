namespace SimGraph.Storage.Audit;

/// <summary>
/// The result of an append. The hash covers the event and all earlier events: if stored elsewhere, it can later prove that none of them was
/// changed or truncated.
/// </summary>
/// <param name="Sequence">Number of the line, from 1.</param>
/// <param name="Hash">Hash of the line, 64 lower-case hexadecimal digits.</param>
public readonly record struct AuditPosition(ulong Sequence, string Hash);
