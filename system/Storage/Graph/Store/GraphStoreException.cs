namespace SimGraph.Storage.Graph;

/// <summary>An operation of the graph store failed.</summary>
public class GraphStoreException : Exception
{
    public GraphStoreException(string message)
        : base(message)
    {
    }

    public GraphStoreException(string message, Exception inner)
        : base(message, inner)
    {
    }
}
