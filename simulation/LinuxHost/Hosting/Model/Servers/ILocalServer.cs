using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>How the server of a preset stands in for one that a developer has set up on <c>localhost</c>.</summary>
internal interface ILocalServer
{
    /// <summary>Its usual port.</summary>
    int Port { get; }

    /// <summary>The assemblies that open sockets to no other kind of server.</summary>
    IReadOnlyList<string> Libraries { get; }

    /// <summary>The command of its container; empty for that of the image.</summary>
    IReadOnlyList<string> Command => [];

    IReadOnlyDictionary<string, string> Variables => new Dictionary<string, string>();

    /// <summary>Returns what the logins in a client's bytes need, such as a user, in a form that <see cref="Create"/> reads.</summary>
    string[] NeedsOf(byte[] sent);

    /// <summary>Returns the database of a login, and the need that creates it; null if each server has that database.</summary>
    (string Name, string Need)? DatabaseOf(byte[] sent) => null;

    /// <summary>Returns the databases that a client's bytes create or drop.</summary>
    IEnumerable<(string Name, bool IsCreated)> DatabaseChangesIn(byte[] sent) => [];

    /// <summary>Blocks until the server has what a login needs.</summary>
    /// <exception cref="DatabaseException">The server refuses.</exception>
    void Create(IDatabaseServer server, IReadOnlyList<string> needs);
}
