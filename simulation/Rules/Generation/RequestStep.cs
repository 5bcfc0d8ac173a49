using System.Collections.Immutable;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Endpoints;
using SimGraph.Rules.Routes;

namespace SimGraph.Rules.Generation;

// A step is a recipe. It has no key or token itself, but refers to the steps whose answers have them. So it can be sent again after the
// rows have been restored, and its sequence follows from its references: "add a product to the cart" needs "log in" and "create a product".
/// <summary>A generated request, or a file of the user.</summary>
/// <param name="Name">Identifies it among the steps of one user.</param>
/// <param name="Route">Null for a file, whose path is the name.</param>
internal sealed record RequestStep(string Name, SearchedRoute? Route)
{
    public ImmutableDictionary<RouteInput, InputValue> Values { get; init; } = ImmutableDictionary<RouteInput, InputValue>.Empty;

    /// <summary>The steps that it needs although it uses none of their values, as a checkout needs an item in the cart.</summary>
    public IReadOnlyList<RequestStep> Preconditions { get; init; } = [];

    /// <summary>Steps that begin its sequence in this order, whichever user it has.</summary>
    public IReadOnlyList<RequestStep> Earlier { get; init; } = [];

    public bool IsOfSecondUser { get; init; }

    /// <summary>Gives the steps of a route different values: 0 to 2 are its successes, 3 an alternative, and others repetitions.</summary>
    public int Variant { get; init; }

    /// <summary>Its name in a file.</summary>
    public string FullName => IsOfSecondUser ? $"{Name}_bert" : Name;

    public bool HasLogin => Route is not null && this[Route.Login] != InputValue.Omitted;

    public InputValue this[RouteInput input] => Values.GetValueOrDefault(input, InputValue.Omitted);

    public RequestStep With(RouteInput input, InputValue value) => this with { Values = Values.SetItem(input, value) };

    public RequestStep With(IEnumerable<RouteInput> inputs, InputValue value) =>
        inputs.Aggregate(this, (step, one) => step.With(one, value));

    /// <summary>Redirects all references to one source step to its replacement.</summary>
    public RequestStep WithSource(RequestStep source, RequestStep replacement) => Route!.Inputs.Where(input => this[input].Source == source)
        .Aggregate(this, (step, input) => step.With(input, this[input] with { Source = replacement }));

    public RequestStep After(params IEnumerable<RequestStep> steps) => this with { Preconditions = [.. Preconditions, .. steps] };

    /// <summary>Returns the same step for the other user, with separate rows.</summary>
    public RequestStep ForOtherUser() => Route is null ? this : this with { IsOfSecondUser = !IsOfSecondUser };

    /// <summary>Returns a second step of this kind, such as the one that opens a second account.</summary>
    public RequestStep Again() => Route is null ? this : this with { Name = $"{Name}_again", Variant = Math.Max(Variant + 1, 4) };

    /// <summary>Renames a changed step, so that a sequence can have it beside the original.</summary>
    public RequestStep AsAlternative(int number) => this with { Name = $"{Name}_other{number}", Variant = Math.Max(Variant, 3) };

    /// <summary>A step refers to others as the first user sees them. For the second user, the two swap their roles.</summary>
    public RequestStep Resolve(RequestStep reference) => IsOfSecondUser ? reference.ForOtherUser() : reference;

    /// <summary>Lists the generated steps whose values it uses, apart from its login.</summary>
    public IEnumerable<RequestStep> Sources() => (Route?.Inputs ?? []).Select(input => this[input].Source).OfType<RequestStep>()
        .Where(static source => source.Route is not null).Distinct();

    /// <summary>Lists the inputs that are part of the request.</summary>
    public IEnumerable<RouteInput> GivenInputs()
    {
        return Route is null ? [] : Given([Route.Login, Route.Grant, .. Route.Shape.Inputs]);

        IEnumerable<RouteInput> Given(IEnumerable<RouteInput> inputs) => inputs.Where(input => this[input] != InputValue.Omitted)
            .SelectMany(input => Given(ChildrenOf(input)).Prepend(input));
    }

    /// <summary>Lists the children of a filled input, without those of the derived types that it has not chosen.</summary>
    public IEnumerable<RouteInput> ChildrenOf(RouteInput input) => this[input] == InputValue.Filled
        ? input.Children.Where(child => child.Subtype is null || child.Subtype == this[input.Children[0]].Text)
        : [];

    /// <summary>Returns all steps that it needs, and then itself. The files of the user come first.</summary>
    public RequestStep[] Sequence()
    {
        List<RequestStep> sequence = [];
        HashSet<string> visited = [];
        Earlier.Append(this).ToList().ForEach(Visit);
        return [.. sequence.OrderBy(static step => step.Route is not null)];

        void Visit(RequestStep step)
        {
            if (visited.Add(step.FullName))
            {
                IEnumerable<RequestStep> sources = step.GivenInputs().Select(input => step[input].Source).OfType<RequestStep>();
                sources.Concat(step.Preconditions).Select(step.Resolve).ToList().ForEach(Visit);
                sequence.Add(step);
            }
        }
    }
}
