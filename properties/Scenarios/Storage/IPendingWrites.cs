namespace SimGraph.Properties.Storage;

/// <summary>An expectation that can name the writes in progress, for the story of a crash.</summary>
internal interface IPendingWrites
{
    /// <summary>The writes that have begun and are not acknowledged, oldest first.</summary>
    IEnumerable<string> Unacknowledged();
}
