namespace Ledger;

/// <summary>None of its code ever runs. Only reflection reads it.</summary>
[Serializable] // guard
public sealed class Policy;
