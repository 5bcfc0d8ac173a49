namespace SimGraph.Hosting.Requests.Rows;

/// <summary>The names with which the application has opened a session.</summary>
internal sealed record DatabaseLogin(string User, string Database);
