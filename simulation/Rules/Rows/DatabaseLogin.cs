namespace SimGraph.Rules.Rows;

/// <summary>The names with which the application has opened a session, and its password if the protocol shows it.</summary>
internal sealed record DatabaseLogin(string User, string Database, string? Password = null);
