namespace SimGraph.Rules.Trials;

/// <summary>The one thing in which a <see cref="Control"/> differs from its trial.</summary>
internal enum ControlKind
{
    /// <summary>A new host, whose caches are empty, gets the trial's last request. Each such control has its own host.</summary>
    NewHost,

    /// <summary>The host of the previous control gets that request again, and answers from its new caches.</summary>
    NewCaches,

    /// <summary>The trial's own host gets that request again, after the other controls.</summary>
    OldCaches,

    /// <summary>The trial is repeated without what is under suspicion: the partner, the full batch, or the change of the clocks.</summary>
    WithoutCause,
}
