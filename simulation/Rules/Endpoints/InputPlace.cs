namespace SimGraph.Rules.Endpoints;

/// <summary>The part of a request that has an input.</summary>
internal enum InputPlace
{
    Body,
    Path,
    Query,
    Header,
    Form,
}
