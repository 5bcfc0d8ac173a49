namespace SimGraph.Storage.Log;

/// <summary>
/// Records that a bad tail was cut off the log, at this opening or at an earlier one. Usually the tail was a torn write, but it may have
/// been acknowledged and then damaged. Only entries of the kind <see cref="LogEntryKind.Command"/> can be lost in this way. The owner
/// records other losses with <see cref="LogBatch.LostTerm"/>.
/// </summary>
/// <param name="Term">The highest term in which the log has ended after a cut; 0 if it was never cut after an entry.</param>
/// <param name="NeedsNewTerm">True from a cut until the next <see cref="LogBatch.State"/> is appended.</param>
public readonly record struct TailCut(ulong Term, bool NeedsNewTerm);
