namespace SimGraph.Hosting.Patching;

/// <summary>Thrown when no private runtime exists and none can be created. The message explains the reason to the user.</summary>
public sealed class PrivateRuntimeException : Exception
{
    /// <param name="message">The reason, written for the user.</param>
    public PrivateRuntimeException(string message)
        : base(message)
    {
    }

    /// <param name="message">The reason, written for the user.</param>
    /// <param name="innerException">The underlying error.</param>
    public PrivateRuntimeException(string message, Exception innerException)
        : base(message, innerException)
    {
    }
}
