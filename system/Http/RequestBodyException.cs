namespace SimGraph.Http;

/// <summary>A request body did not arrive intact, because of the client or the network.</summary>
/// <param name="message">Describes the failure.</param>
/// <param name="isTooSlow">True when the client sent too little for too long; false when the body is malformed.</param>
/// <param name="inner">The exception from the web server.</param>
public sealed class RequestBodyException(string message, bool isTooSlow, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>True when the client sent too little for too long.</summary>
    public bool IsTooSlow { get; } = isTooSlow;
}
