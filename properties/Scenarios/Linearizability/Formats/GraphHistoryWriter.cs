using System.Globalization;
using SimGraph.Properties.Linearizability.Models;
using SimGraph.Simulation.Linearizability.Models;

namespace SimGraph.Properties.Linearizability.Formats;

/// <summary>Writes the lines that <see cref="GraphHistoryReader"/> reads.</summary>
internal static class GraphHistoryWriter
{
    /// <summary>The line for a client's call.</summary>
    public static string Call(int client, GraphAction action)
    {
        string target = action.IsOfProperty ? action.Cell : action.Node;
        string argument = action.Kind is GraphActionKind.Set or GraphActionKind.Add
            ? string.Create(CultureInfo.InvariantCulture, $" {action.Argument}") : string.Empty;
        string other = action.Other is null ? string.Empty : $" {action.Other}";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{client} {GraphFormat.Call} {action.Kind.ToString().ToLowerInvariant()} {target}{argument}{other}");
    }

    /// <summary>The line for a call's outcome.</summary>
    public static string Return(int client, GraphAction action)
    {
        string end = action.Outcome switch
        {
            Outcome.Refused => GraphFormat.Refused,
            Outcome.Unknown => GraphFormat.Unknown,
            _ => GraphFormat.Ok,
        };
        string answer = action switch
        {
            { Outcome: not Outcome.Done } => string.Empty,
            { Kind: GraphActionKind.Add or GraphActionKind.Get } => string.Create(CultureInfo.InvariantCulture, $" {action.Number}"),
            { Kind: GraphActionKind.Neighbours } => string.Concat(action.Names.Select(static name => $" {name}")),
            _ => string.Empty,
        };
        return string.Create(CultureInfo.InvariantCulture, $"{client} {end}{answer}");
    }

    /// <summary>The line for a call that definitely had no effect.</summary>
    public static string Failed(int client) => string.Create(CultureInfo.InvariantCulture, $"{client} {GraphFormat.Failed}");
}
