namespace SimGraph.Rules.Outcomes;

/// <summary>The absolute addresses to which a trial has sent its requests; null for one that it has not sent over HTTP.</summary>
internal sealed record SentUrls(string? Request = null, string? Other = null);
