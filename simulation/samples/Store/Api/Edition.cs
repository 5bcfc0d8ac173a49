namespace Store.Api;

/// <summary>Selects the bugs or their repairs.</summary>
internal sealed record Edition(bool IsRepaired);
