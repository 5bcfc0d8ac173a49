namespace SimGraph.Regression;

/// <summary>The trials have shown neither a defect nor its absence. The message says why, and what to change.</summary>
public sealed class InconclusiveException : Exception
{
    internal InconclusiveException(string message, Exception? cause = null)
        : base(message, cause)
    {
    }
}
