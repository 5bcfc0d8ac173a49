namespace SimGraph.Rules.Endpoints;

/// <summary>The headers with which a request gets rights that no route hands out. They work only under SimGraph.</summary>
internal static class GrantHeaders
{
    /// <summary>Logs in a user with this ID, in place of an external identity provider.</summary>
    public const string User = "X-SimGraph-User";

    /// <summary>Adds claims to the user, as in <c>role=Admin; scope=orders</c>.</summary>
    public const string Claims = "X-SimGraph-Claims";

    /// <summary>The claim with which a user meets every authorization policy.</summary>
    public const string AllPolicies = "policies=all";
}
