using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Graph;
using static System.FormattableString;

namespace SimGraph.Properties.Tracing;

/// <summary>
/// Describes commands, queries and their results. Messages, events and violations all name a property as <c>#1.count</c>, so that a
/// report can relate them to each other.
/// </summary>
internal static class GraphText
{
    private const int ItemsShown = 3;

    public static string Property(ElementReference node, string key) => $"{Of(node)}.{key}";

    /// <summary>Leaves out the upper half of the request's number, which is random and the same for the whole session.</summary>
    public static string Request(ulong session, ulong request) => Invariant($"(session {session}, request {unchecked((uint)request)})");

    /// <exception cref="FormatException">The command is malformed.</exception>
    public static string Of(ClientCommand command) => command.Kind == ClientCommandKind.OpenSession ? "open a session"
        : $"{Of(GraphCommand.Decode(command.GraphCommand.Span))} {Request(command.Session, command.Request)}";

    public static string Of(GraphCommand command) => List(command.Operations, Of, "; ");

    public static string Of(ClientResult result) => result.Status switch
    {
        ClientResultStatus.SessionOpened => Invariant($"opened session {result.Session}"),
        ClientResultStatus.Answered => Of(result.Outcome!),
        ClientResultStatus.StaleRequest => "refused: the session has a later request",
        ClientResultStatus.SessionExpired => "refused: the session has expired",
        _ => "refused: the command is malformed",
    };

    public static string Of(GraphOutcome outcome) => !outcome.IsApplied ? $"refused: {outcome}"
        : outcome.Results.All(static result => result.Kind == OperationResultKind.None) ? "applied"
        : $"applied, result {List(outcome.Results, Of, ", ")}";

    public static string Of(GraphOutcome outcome, GraphCommand command) =>
        outcome.IsApplied && command.Operations is [IncrementNodeProperty add] ? $"applied, {add.Key} = {outcome.Results[0]}" : Of(outcome);

    public static string Of(GraphQuery query) => query switch
    {
        GetNode get => $"read #{get.Node}",
        GetEdge get => $"read edge #{get.Edge}",
        Neighbours neighbours => $"read the neighbours of #{neighbours.Node}",
        FindByLabel find => $"find nodes with label {find.Label}",
        _ => query.ToString(),
    };

    public static string Of(GraphAnswer answer) => answer switch
    {
        NodeAnswer { Node: null } or EdgeAnswer { Edge: null } => "not found",
        NodeAnswer { Node: { Properties.Count: 0 } node } => $"#{node.Id} without properties",
        NodeAnswer { Node: { } node } => List(node.Properties, property => $"{Property(node.Id, property.Key)} = {property.Value}", ", "),
        NeighboursAnswer { Neighbours: [] } or ElementsAnswer { Elements: [] } => "none",
        NeighboursAnswer page => $"neighbours {List([.. page.Neighbours.Reverse()], static neighbour => $"#{neighbour.Node}", ", ")}",
        ElementsAnswer page => List(page.Elements, static element => $"#{element}", ", "),
        _ => answer.ToString(),
    };

    private static string Of(GraphOperation operation) => operation switch
    {
        IncrementNodeProperty { Delta: 1 } add => $"increment {Property(add.Node, add.Key)}",
        IncrementNodeProperty add => Invariant($"increment {Property(add.Node, add.Key)} by {add.Delta}"),
        SetNodeProperty set => $"set {Property(set.Node, set.Key)} = {set.Value}",
        CreateNode create => $"create {create.Labels} {{{List(create.Properties, static pair => $"{pair.Key}={pair.Value}", ", ")}}}",
        CreateEdge edge => $"link {Of(edge.From)} to {Of(edge.To)}",
        DeleteNode delete => $"delete {Of(delete.Node)}",
        _ => operation.ToString(),
    };

    private static string Of(OperationResult result) => result.Kind == OperationResultKind.Element ? $"#{result}" : result.ToString();

    private static string Of(ElementReference element) => element.CreatedByOperation is null ? $"#{element}" : "it";

    private static string List<T>(IReadOnlyList<T> items, Func<T, string> describe, string separator) =>
        string.Join(separator, items.Take(ItemsShown).Select(describe))
            + (items.Count > ItemsShown ? Invariant($" and {items.Count - ItemsShown} more") : string.Empty);
}
