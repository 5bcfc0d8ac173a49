namespace SimGraph.Rules.Rows;

/// <summary>A statement or a connection of the simulator has failed. The message can follow a colon.</summary>
#pragma warning disable CA1032 // Each failure needs a message.
internal sealed class DatabaseException(string message) : IOException(message)
#pragma warning restore CA1032
{
    /// <summary>The server's code of the error; null if the server has sent none.</summary>
    public string? Code { get; init; }

    /// <summary>Whether a transaction of the application is in the way.</summary>
    public bool IsLocked { get; init; }

    /// <summary>A sentence that says what the user can do, if the failure has a remedy of its own.</summary>
    public string? Remedy { get; init; }
}
