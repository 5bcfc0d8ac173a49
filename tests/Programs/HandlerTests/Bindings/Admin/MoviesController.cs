using Microsoft.AspNetCore.Mvc;

namespace Bindings.Admin;

[Area("Admin")]
public sealed class MoviesController : Controller
{
    [HttpPost, Consumes("multipart/form-data")]
    public void Sell([Bind(Prefix = "b")] Basket basket) => Sales.Add(basket.Lines.Sum(static line => line.ItemCount));
}
