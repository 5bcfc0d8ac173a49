namespace SimGraph.Properties.Storage;

/// <summary>A component violated a guarantee: acknowledged data is missing, or impossible data is present.</summary>
public sealed class StorageViolationException : Exception
{
    /// <param name="name">A stable dotted name, such as <c>wal.acknowledged-lost</c>, by which violations are grouped.</param>
    /// <param name="message">What was expected, and what was found.</param>
    public StorageViolationException(string name, string message)
        : base(message)
    {
        ViolationName = name;
    }

    /// <summary>The stable dotted name by which violations are grouped.</summary>
    public string ViolationName { get; }
}
