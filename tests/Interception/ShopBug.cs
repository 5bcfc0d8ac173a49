namespace SimGraph.Tests.Interception;

internal enum ShopBug
{
    None,
    RepeatsOrder,
    ForgetsMail,
}
