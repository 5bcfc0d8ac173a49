namespace SimGraph.Storage.Log;

/// <summary>The result of recovery, all of which is durable.</summary>
/// <param name="Replay">State, start, entries and segments.</param>
/// <param name="Segment">The segment to append to.</param>
/// <param name="Marks">The open file of the mark.</param>
/// <param name="BytesCut">Bytes of a torn tail that were cut.</param>
internal sealed record RecoveredLog(LogReplay Replay, SegmentWriter Segment, MarkFile Marks, long BytesCut);
