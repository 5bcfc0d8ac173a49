namespace SimGraph.Rules.Calls;

/// <summary>How much of a row or a statement may be secret. See <see cref="SecretColumns"/>.</summary>
internal enum SecretScope
{
    /// <summary>Nothing in it mentions a secret.</summary>
    None,

    /// <summary>The names of its columns say which values are secret.</summary>
    Columns,

    /// <summary>Any text may be the secret.</summary>
    Row,
}
