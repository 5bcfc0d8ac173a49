namespace SimGraph.Simulation.Exploration;

/// <summary>An artifact is missing, in another format, too new, or damaged. The message is one line and names the file.</summary>
public sealed class ArtifactException : Exception
{
    /// <param name="message">A one-line description that names the file.</param>
    public ArtifactException(string message)
        : base(message)
    {
    }

    /// <param name="message">A one-line description that names the file.</param>
    /// <param name="innerException">The underlying error.</param>
    public ArtifactException(string message, Exception innerException)
        : base(message, innerException)
    {
    }
}
