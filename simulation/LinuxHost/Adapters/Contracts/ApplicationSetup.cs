using System.Reflection;

namespace SimGraph.Hosting.Contracts;

/// <summary>How to start a web application that has no tests. <c>HttpSuite</c> explains its schema, scripts and settings.</summary>
/// <param name="Own">The application's own assemblies, its entry assembly first.</param>
internal sealed record ApplicationSetup(Assembly[] Own)
{
    /// <summary>Whether requests are being generated, for which the inputs of handlers are observed.</summary>
    public bool IsSearch { get; init; }

    public required bool CreatesOwnSchema { get; init; }

    public required string[] SqlScripts { get; init; }

    public required string[] WithheldSettings { get; init; }

    /// <summary>Receives a phrase for each part of the application that has been replaced and used.</summary>
    public required Action<string> Replaced { get; init; }

    /// <summary>Receives the name and the value of each text that the application gives to a sender of mail.</summary>
    public required Action<string, string> Mailed { get; init; }

    /// <summary>Executes database calls that belong to no request, and whose rows are there when each trial begins.</summary>
    public required Action<Action> PrepareDatabase { get; init; }
}
