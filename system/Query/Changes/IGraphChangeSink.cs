using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>
/// Receives the changes applied to a graph. Called after each log entry, in log order, by the task that applies the entries. Must never
/// block or throw.
/// </summary>
public interface IGraphChangeSink
{
    /// <summary>Reports an applied command. Refused commands and entries without a command are not reported.</summary>
    /// <param name="index">The index of its log entry; strictly increasing.</param>
    /// <param name="command">The applied command.</param>
    /// <param name="outcome">Its outcome, including the ids that it assigned.</param>
    void Applied(ulong index, GraphCommand command, GraphOutcome outcome);

    /// <summary>
    /// Reports that the entire graph was replaced by the state at this index. The changes in between are not reported individually.
    /// </summary>
    void Replaced(ulong index);
}
