using SimGraph.Rules.Endpoints;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Generation;

// The search treats each key of the session as a table. So a checkout that has read "Cart" is tried after the request that has written it.
// A key that no request can set as needed, such as the role of an administrator, is granted like a claim.
/// <summary>Lets the search use what requests read from their session and write to it.</summary>
internal static class SessionKeys
{
    private const string Grant = "session.", NamesUser = "user|role|admin|logged|login|auth|account|customer|member|mail";

    public static string TableOf(string key) => $"session {key}";

    public static RowChange RowOf(string key) => new(TableOf(key), string.Empty);

    public static bool AreGranted(RequestStep step) => step[step.Route!.Grant].Text.Contains(Grant, StringComparison.Ordinal);

    /// <summary>Returns the steps that are granted one more of the keys which a refused request has read.</summary>
    public static IEnumerable<RequestStep> GrantsAfter(Attempt refused, StepCatalog catalog)
    {
        RequestStep step = refused.Step;
        InputValue granted = step[step.Route!.Grant];
        string start = granted == InputValue.Omitted ? $"{GrantHeaders.Claims}:" : $"{granted.Text};";
        return
            from key in refused.Exchange.Page.SessionReads.Reverse()
            where refused.IsTurnedAway && (step.HasLogin || catalog.InventsUsers) && InputNames.Has(key, NamesUser)
            from value in ValuesFor(key)
            select step.With(step.Route.Grant, new InputValue($"{start} {Grant}{key}={value}"));
    }

    private static string[] ValuesFor(string key) => InputNames.IsId(key) ? ["1", "\"1\""] : ["Admin", "admin", "true", "1"];
}
