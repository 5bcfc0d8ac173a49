using SimGraph.Rules.Endpoints;

namespace SimGraph.Rules.Generation;

/// <summary>
/// Adds the inputs that a browser sends without its user: the parameters of a mailed link, and the hidden fields of a form, such as the
/// version of a row. No guess could replace them.
/// </summary>
internal static class OfferedValues
{
    public static RequestStep AddTo(RequestStep step, IReadOnlyList<KnownValue> values)
    {
        SearchedRoute route = step.Route!;
        foreach (RouteInput input in route.Inputs.Where(input => !input.IsContainer && (input.IsUnusual || !route.Writes)))
        {
            if (values.FirstOrDefault(known => IsOfferedFor(route, input, known)) is { } offered)
            {
                step = step.With(input, new InputValue($"\"{offered.Reference}\"", offered.Source.Step));
            }
        }

        return step;
    }

    private static bool IsOfferedFor(SearchedRoute route, RouteInput input, KnownValue known) => input.Place switch
    {
        InputPlace.Form => known.Part == $"field.{input.Field}" && known.Source.Step.Route?.FixedPath == route.FixedPath,
        InputPlace.Query => known.Part == $"mail.{input.Field}"
            && known.Source.Exchange.Mail.Any(part => part.Text.Contains($"{route.FixedPath}?", StringComparison.OrdinalIgnoreCase)),
        _ => false,
    };
}
